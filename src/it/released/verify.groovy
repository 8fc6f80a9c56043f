import groovy.xml.XmlSlurper
import java.util.zip.ZipFile

new File(basedir, 'src/test/java/com/example/shop').eachFileMatch(~/.*Tests\.java/) { source ->
    def report = new XmlSlurper().parse(new File(basedir, "target/surefire-reports/TEST-com.example.shop.${source.name - '.java'}.xml"))
    assert report.@tests != '0' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
}

def libraries = new ZipFile(new File(basedir, 'target/app.jar')).withCloseable { jar -> jar.entries()*.name.findAll { it.endsWith('.jar') } }
assert libraries.findAll { it.contains('incubator') || it.contains('barrel-p2p-test') } == []
assert libraries.count { it.contains('netty-codec-native-quic') } == 5
assert new File(basedir, 'build.log').text.contains('Using the QUIC codec netty-codec-quic')
