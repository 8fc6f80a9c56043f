import groovy.xml.XmlSlurper

def report = new XmlSlurper().parse(new File(basedir, 'comparison/target/surefire-reports/TEST-com.example.OtherStartersTests.xml'))
assert report.@tests == '14' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
