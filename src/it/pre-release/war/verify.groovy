import groovy.xml.XmlSlurper

def report = new XmlSlurper().parse(new File(basedir, 'target/failsafe-reports/TEST-com.example.war.RedeploymentIT.xml'))
assert report.@tests == '5' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
