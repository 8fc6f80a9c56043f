import groovy.xml.XmlSlurper
import java.util.concurrent.TimeUnit

def log = new File(basedir, 'target/app.log')
def process = new ProcessBuilder(System.getProperty('java.home') + '/bin/java', '-XX:TieredStopAtLevel=1', '-jar', 'target/app.jar',
        '--server.address=127.0.0.1', '--server.port=0')
        .directory(basedir).redirectErrorStream(true).redirectOutput(log).start()
try {
    assert process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() != 0
} finally {
    process.destroyForcibly()
}
assert log.text.contains('APPLICATION FAILED TO START')
assert log.text.contains('needs Spring Boot 4, and this application runs on Spring Boot 3.5.7')
assert !log.text.contains('NoClassDefFoundError')

def report = new XmlSlurper().parse(new File(basedir, 'target/surefire-reports/TEST-com.example.minimal.TurnedOffTests.xml'))
assert report.@tests == '1' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
