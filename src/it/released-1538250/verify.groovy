import groovy.xml.XmlSlurper

[HotelTests: '8', PoolTests: '1', PromiseTests: '9'].each { name, tests ->
    def report = new XmlSlurper().parse(new File(basedir, "target/surefire-reports/TEST-com.example.hotel.${name}.xml"))
    assert report.@tests == tests && report.@failures == '0' && report.@errors == '0' && report.@skipped == '0'
}
return true
