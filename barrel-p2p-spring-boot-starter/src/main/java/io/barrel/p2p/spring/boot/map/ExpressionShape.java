package io.barrel.p2p.spring.boot.map;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.InlineMap;
import org.springframework.expression.spel.ast.Literal;
import org.springframework.expression.spel.ast.OpMinus;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/** The syntax tree of a SpEL expression without its literals. Expressions of one shape differ only in data. */
record ExpressionShape(String node, List<ExpressionShape> children) {

    private static final ExpressionShape LITERAL = new ExpressionShape("", List.of());

    /** Parses each {@code #{...}} in a text, and evaluates none. */
    static List<ExpressionShape> allIn(String text) {
        Expression template = new SpelExpressionParser().parseExpression(text, ParserContext.TEMPLATE_EXPRESSION);
        return (template instanceof CompositeStringExpression parts
                        ? Stream.of(parts.getExpressions())
                        : Stream.of(template))
                .filter(SpelExpression.class::isInstance)
                .map(expression -> of(((SpelExpression) expression).getAST()))
                .toList();
    }

    private static ExpressionShape of(SpelNode node) {
        if (node instanceof Literal
                || (node instanceof OpMinus minus && minus.isNegativeNumberLiteral())
                || (node instanceof InlineList list && list.isConstant())
                || (node instanceof InlineMap map && map.isConstant())) {
            return LITERAL;
        }
        return new ExpressionShape(
                node.getChildCount() == 0 ? node.toStringAST() : node.getClass().getName(),
                IntStream.range(0, node.getChildCount())
                        .mapToObj(index -> of(node.getChild(index)))
                        .toList());
    }
}
