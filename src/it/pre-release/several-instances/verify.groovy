import groovy.xml.XmlSlurper

[FindingsTests: '4', OidcLogoutTests: '1', ThreeInstancesTests: '7'].each { name, tests ->
    def report = new XmlSlurper().parse(new File(basedir, "target/surefire-reports/TEST-com.example.bank.${name}.xml"))
    assert report.@tests == tests && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
}
return true
