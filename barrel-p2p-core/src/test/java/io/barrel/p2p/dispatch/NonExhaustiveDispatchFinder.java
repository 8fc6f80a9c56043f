package io.barrel.p2p.dispatch;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the non-exhaustive dispatches of one source: several branches test the same value for cases of a sealed type,
 * and there is no default branch that throws or delegates. A case that is added later would be silently ignored
 * there.
 */
final class NonExhaustiveDispatchFinder extends TreeScanner<@Nullable Void, @Nullable Void> {

    private static final Set<Tree.Kind> LEAVING =
            EnumSet.of(Tree.Kind.RETURN, Tree.Kind.THROW, Tree.Kind.CONTINUE, Tree.Kind.BREAK, Tree.Kind.YIELD);

    private final SealedTypes types;
    private final CompilationUnitTree source;
    private final ToLongFunction<Tree> lines;
    private final Map<String, VariableTree> variables = new HashMap<>();
    private final List<String> found = new ArrayList<>();
    private String user;

    private NonExhaustiveDispatchFinder(SealedTypes types, CompilationUnitTree source, ToLongFunction<Tree> lines) {
        this.types = types;
        this.source = source;
        this.lines = lines;
        this.user = String.valueOf(source.getPackageName());
    }

    /** Each as its place, the value that is asked, and the cases that have no branch. */
    static List<String> findNonExhaustive(CompilationUnitTree source, SealedTypes types, ToLongFunction<Tree> lines) {
        NonExhaustiveDispatchFinder dispatches = new NonExhaustiveDispatchFinder(types, source, lines);
        dispatches.scan(source, null);
        return dispatches.found;
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void nothing) {
        String around = user;
        user = around + "." + type.getSimpleName();
        super.visitClass(type, null);
        user = around;
        return null;
    }

    @Override
    public @Nullable Void visitVariable(VariableTree variable, @Nullable Void nothing) {
        variables.put(variable.getName().toString(), variable);
        return super.visitVariable(variable, null);
    }

    @Override
    public @Nullable Void visitBlock(BlockTree block, @Nullable Void nothing) {
        check(block.getStatements());
        return super.visitBlock(block, null);
    }

    @Override
    public @Nullable Void visitCase(CaseTree branch, @Nullable Void nothing) {
        if (branch.getStatements() != null) {
            check(branch.getStatements());
        }
        return super.visitCase(branch, null);
    }

    @Override
    public @Nullable Void visitConditionalExpression(ConditionalExpressionTree choice, @Nullable Void nothing) {
        TypeTests questions = new TypeTests();
        ExpressionTree next = choice;
        while (next instanceof ConditionalExpressionTree further) {
            questions.ask(further.getCondition());
            next = further.getFalseExpression();
        }
        questions.report();
        return super.visitConditionalExpression(choice, null);
    }

    /** Branches that leave need no else: what follows them in the same block is for the other cases. */
    private void check(List<? extends StatementTree> statements) {
        TypeTests questions = new TypeTests();
        boolean leave = true;
        for (StatementTree statement : statements) {
            if (statement instanceof VariableTree variable) {
                variables.put(variable.getName().toString(), variable);
            }
            StatementTree end = statement;
            while (end instanceof IfTree branch) {
                questions.ask(branch.getCondition());
                leave &= LEAVING.contains(last(branch.getThenStatement()).getKind());
                end = branch.getElseStatement();
            }
            if (end != null && (end != statement || leave || end instanceof ThrowTree)) {
                questions.end(last(end));
            }
        }
        questions.report();
    }

    private static StatementTree last(StatementTree branch) {
        return branch instanceof BlockTree block && !block.getStatements().isEmpty()
                ? last(block.getStatements().get(block.getStatements().size() - 1))
                : branch;
    }

    /** Whether a value is known to be of that sealed type; where its type is not written, whether it may be. */
    private boolean isOf(String sealed, ExpressionTree value) {
        VariableTree variable = variables.get(value.toString());
        return variable == null
                || variable.getType() == null
                || sealed.equals(types.find(variable.getType(), source, user));
    }

    /** What the conditions of some branches ask. */
    private final class TypeTests extends TreeScanner<@Nullable Void, Map<String, Set<String>>> {

        /** For each value and sealed type the cases, those of each branch by themselves. */
        private final Map<String, Set<Set<String>>> branches = new TreeMap<>();

        private long line;

        void ask(ExpressionTree condition) {
            Map<String, Set<String>> asked = new HashMap<>();
            scan(condition, asked);
            asked.forEach((value, cases) ->
                    branches.computeIfAbsent(value, key -> new HashSet<>()).add(cases));
        }

        @Override
        public @Nullable Void visitInstanceOf(InstanceOfTree question, Map<String, Set<String>> asked) {
            String type = types.find(question.getType(), source, user);
            for (String named : type == null ? Set.<String>of() : types.cases(type)) {
                for (String sealed : types.above(named)) {
                    if (isOf(sealed, question.getExpression())) {
                        line = line == 0 ? lines.applyAsLong(question) : line;
                        asked.computeIfAbsent(question.getExpression() + " " + sealed, key -> new HashSet<>())
                                .add(named);
                    }
                }
            }
            return super.visitInstanceOf(question, asked);
        }

        /** What is done in all other cases: it is an end if it throws, or is done with the value, whatever that is. */
        void end(StatementTree last) {
            if (last instanceof ThrowTree) {
                branches.clear();
            } else {
                String done = last.toString();
                branches.keySet()
                        .removeIf(value -> Pattern.compile(
                                        "\\b" + Pattern.quote(value.substring(0, value.lastIndexOf(' '))) + "\\b")
                                .matcher(done)
                                .find());
            }
        }

        void report() {
            branches.forEach((value, cases) -> {
                if (cases.size() > 1) {
                    Set<String> others = new TreeSet<>(types.cases(value.substring(value.lastIndexOf(' ') + 1)));
                    cases.forEach(others::removeAll);
                    found.add(user + ":" + line + " " + value + " without " + others);
                }
            });
        }
    }
}
