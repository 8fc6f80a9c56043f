// Finds the methods and fields that our classes use and that the libraries of a packaged application lack: a run reaches only some calls.
// Classes that are missing altogether are not reported, because they may be those of optional libraries.

import groovyjarjarasm.asm.ClassReader
import groovyjarjarasm.asm.tree.ClassNode
import java.util.zip.ZipFile
import java.util.zip.ZipInputStream

class LinkageCheck {

    private final Map<String, byte[]> classes = [:]

    LinkageCheck(File jar) {
        new ZipFile(jar).withCloseable { zip ->
            zip.entries().findAll { it.name ==~ /BOOT-INF\/lib\/.+/ }.each { entry ->
                def library = new ZipInputStream(zip.getInputStream(entry))
                for (def inner = library.nextEntry; inner; inner = library.nextEntry) {
                    if (inner.name.endsWith('.class')) {
                        classes[inner.name - ~/\.class$/] = library.readAllBytes()
                    }
                }
            }
        }
    }

    List<String> missing() {
        def used = classes.keySet().findAll { it.startsWith('io/barrel/') }.collectMany { references(it) }.toSet()
                .findAll { owner, member -> classes.containsKey(owner) && !owner.startsWith('io/barrel/') }
        assert used.size() > 100
        used.findAll { owner, member -> !declares(owner, member) }*.join('.').sort()
    }

    /** Owner and member of the constant pool's entries for fields (9), methods (10) and interface methods (11). */
    private List<List<String>> references(String name) {
        def reader = new ClassReader(classes[name])
        def buffer = new char[reader.maxStringLength]
        (1..<reader.itemCount).collect { reader.getItem(it) }.findAll { it && reader.readByte(it - 1) in 9..11 }.collect { item ->
            def member = reader.getItem(reader.readUnsignedShort(item + 2))
            [reader.readClass(item, buffer), reader.readUTF8(member, buffer) + reader.readUTF8(member + 2, buffer)]
        }
    }

    private boolean declares(String owner, String member) {
        byte[] bytes = classes[owner] ?: ClassLoader.platformClassLoader.getResource("${owner}.class")?.bytes
        if (!bytes) {
            return false
        }
        def type = new ClassNode()
        new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE)
        (type.methods + type.fields).any { it.name + it.desc == member } ||
                !member.startsWith('<') && (type.interfaces + type.superName).any { it && declares(it, member) }
    }
}

return { File jar -> new LinkageCheck(jar).missing() }
