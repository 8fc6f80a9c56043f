def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def petclinic = project.PETCLINIC.collect { it.split(':') }
        .collect { "<dependency><groupId>${it[0]}</groupId><artifactId>${it[1]}</artifactId></dependency>" }.join()
def standard = project.blocks('guide/02-getting-started.md', 'xml')[0].replace('<dependencies>', "<dependencies>$petclinic")
        // Without the maintained codec, which the recipe adds.
        .replaceFirst(/(?s)<dependency>\s*<groupId>[^<]*<\/groupId>\s*<artifactId>barrel-p2p-netty-quic<.*?<\/dependency>/, '')
def without = standard.replaceFirst(/(?s)<dependency>\s*<groupId>io.barrel.p2p<.*?<\/dependency>/, '')
def (dependency, plugins) = project.blocks('how-to/packaging.md', 'xml')
def recipe = standard.replace('</dependencies>', "$dependency</dependencies>").replaceFirst(/(?s)<plugin>.*<\/plugin>/) { plugins }

project.checkOnePlatform('pom.xml', without, standard, recipe, project.&maven)
