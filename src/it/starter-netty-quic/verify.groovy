import java.util.zip.ZipFile

evaluate(new File(basedir, '../../../../src/it/test-kit/verify.groovy'))

def libraries = new ZipFile(new File(basedir, 'target/app.jar')).withCloseable { jar -> jar.entries()*.name.findAll { it.endsWith('.jar') } }
assert libraries.findAll { it.contains('incubator') || it.contains('barrel-p2p-test') } == []
assert libraries.count { it.contains('netty-codec-native-quic') } == 5
assert new File(basedir, 'build.log').text.contains('Using the QUIC codec netty-codec-quic')
