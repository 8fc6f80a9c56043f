package io.barrel.p2p.dispatch;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** The types that some sources declare: which are sealed, and what the cases of those are. */
final class SealedTypes {

    private final Map<String, Declaration> declared = new HashMap<>();
    private final Map<String, Set<String>> parents = new HashMap<>();

    private record Declaration(ClassTree type, CompilationUnitTree source) {}

    SealedTypes(Collection<CompilationUnitTree> sources) {
        for (CompilationUnitTree source : sources) {
            source.getTypeDecls().forEach(type -> declare(source, source.getPackageName() + ".", type));
        }
        declared.forEach((name, declaration) -> parents.put(name, parents(name, declaration)));
    }

    private void declare(CompilationUnitTree source, String prefix, Tree tree) {
        if (tree instanceof ClassTree type) {
            String name = prefix + type.getSimpleName();
            declared.put(name, new Declaration(type, source));
            type.getMembers().forEach(member -> declare(source, name + ".", member));
        }
    }

    private Set<String> parents(String name, Declaration declaration) {
        List<Tree> above = new ArrayList<>(declaration.type().getImplementsClause());
        if (declaration.type().getExtendsClause() != null) {
            above.add(declaration.type().getExtendsClause());
        }
        Set<String> found = new HashSet<>();
        for (Tree parent : above) {
            String parentName = find(parent, declaration.source(), name);
            if (parentName != null) {
                found.add(parentName);
            }
        }
        return found;
    }

    /** Includes the interfaces that the types of all machines extend: without modules, only one package can have the cases of a sealed type. */
    boolean isSealed(String name) {
        Declaration declaration = declared.get(name);
        return declaration != null
                && (declaration.type().getModifiers().getFlags().contains(Modifier.SEALED)
                        || name.matches(".+\\.Protocol(Message|Timer|Input|Output)"));
    }

    /** The sealed types that a type is a case of, directly or as a case of a case. */
    Set<String> above(String name) {
        Set<String> found = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(parents.getOrDefault(name, Set.of()));
        while (!next.isEmpty()) {
            String parent = next.remove();
            if (isSealed(parent) && found.add(parent)) {
                next.addAll(parents.getOrDefault(parent, Set.of()));
            }
        }
        return found;
    }

    /** What a value of that type can be: the type itself, or the cases of a sealed one. */
    Set<String> cases(String name) {
        if (!isSealed(name)) {
            return Set.of(name);
        }
        return declared.keySet().stream()
                .filter(type -> !isSealed(type) && above(type).contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The full name of a type, found as the language does: in the type that uses it and those around, among the imports, in the package.
     *
     * @param user the full name of the type that uses it
     * @return null if these sources do not declare it
     */
    @Nullable
    String find(Tree type, CompilationUnitTree source, String user) {
        String written = type.toString().replaceAll("<.*", "");
        for (String around = user;
                !around.isEmpty();
                around = around.substring(0, Math.max(0, around.lastIndexOf('.')))) {
            if (declared.containsKey(around + "." + written)) {
                return around + "." + written;
            }
        }
        int dot = written.indexOf('.');
        String first = dot < 0 ? written : written.substring(0, dot);
        for (ImportTree imported : source.getImports()) {
            String name = imported.getQualifiedIdentifier().toString();
            if (name.endsWith("." + first)) {
                String full = name + written.substring(first.length());
                return declared.containsKey(full) ? full : null;
            }
        }
        return null;
    }
}
