import groovy.xml.XmlSlurper

def report = new XmlSlurper().parse(new File(basedir, 'target/failsafe-reports/TEST-com.example.war.RedeploymentIT.xml'))
assert report.@tests == '5' && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'

def netty = new XmlSlurper().parse(new File(basedir, 'target/failsafe-reports/TEST-com.example.war.NettyLeakIT.xml'))
assert netty.@tests == '1' && netty.@failures == '0' && netty.@errors == '0' && netty.@skipped == '0'
