def project = evaluate(new File(basedir, '../../../../../src/it/pre-release/shop/support.groovy'))

def petclinic = project.PETCLINIC.collect { it.split(':') }
        .collect { "<dependency><groupId>${it[0]}</groupId><artifactId>${it[1]}</artifactId></dependency>" }.join()
def standard = project.blocks('guide/02-getting-started.md', 'xml')[0].replace('<dependencies>', "<dependencies>$petclinic")
def without = standard.replaceAll(/(?s)<dependency>\s*<groupId>io.barrel.p2p<.*?<\/dependency>/, '')
def plugins = project.blocks('how-to/packaging.md', 'xml')[0]
def recipe = standard.replaceFirst(/(?s)<plugin>.*<\/plugin>/) { plugins }

project.checkOnePlatform('pom.xml', without, standard, recipe, project.&maven)
