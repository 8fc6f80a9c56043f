// Follows docs/guide/02-getting-started.md to the letter in an empty folder: writes the files it shows, types the commands it shows, and sees what it
// says. Only the HTTP ports are free ones, and the cluster's directory is below the folder.

import groovy.json.JsonSlurper
import java.util.concurrent.TimeUnit

def page = new File(basedir, '../../../../docs/guide/02-getting-started.md').canonicalFile.getText('UTF-8')
def folder = new File(basedir, 'empty')
assert !folder.exists() || folder.deleteDir()
assert folder.mkdirs()

// A block after `path`: is the file of that path.
def files = (page =~ /(?s)`([^`\n]+)`:\n\n```\w+\n(.*?)\n```/).collect { [it[1], it[2] + '\n'] }.collectEntries()
assert files.keySet().containsAll(['pom.xml', 'src/main/resources/application.yaml'])
assert files.size() == 5
files.each { path, text ->
    def file = new File(folder, path)
    file.parentFile.mkdirs()
    file.setText(text, 'UTF-8')
}

URL[] testSupport = [new File(basedir, '../../../../test-support/target/classes').toURI().toURL()]
def reserved = new URLClassLoader(testSupport).loadClass('io.barrel.testsupport.Ports').reserve()
def ports = [8080: reserved, 8081: reserved + 1]
def commands = (page =~ /(?m)^\$ (.+)$/).collect { match ->
    ports.inject(match[1]) { command, port, free -> command.replace("$port", "$free") }
}
assert commands.size() == 6
def (install, build, first, second, look, kill) = commands
// Typed by .ci/run --all. The build has put the same artifacts into the repository that the commands below use.
assert install.startsWith('./mvnw install ')

// Where Maven finds what is published: as for the other projects here.
def temporary = new File(folder, 'tmp')
temporary.mkdir()
def users = new File(System.getProperty('maven.repo.local') ?: "${System.getProperty('user.home')}/.m2/repository")
def settings = new File(temporary, 'settings.xml')
settings.text = new File(basedir, '../../../../src/it/settings.xml').text.replace('@localRepositoryUrl@', users.toURI().toString())
def repository = new File(basedir, '../../repository').canonicalFile
def started = []
def type = { String command, String log ->
    // exec: what is typed is the process itself, as signals from a terminal find it.
    def builder = new ProcessBuilder('bash', '-c', 'exec ' + command).directory(folder).redirectErrorStream(true)
            .redirectOutput(new File(folder, log))
    builder.environment().with {
        put('JAVA_HOME', System.getProperty('java.home'))
        put('PATH', ["${System.getProperty('java.home')}/bin", "${System.getProperty('maven.home')}/bin", get('PATH')].join(':'))
        put('MAVEN_ARGS', "-s $settings -Dmaven.repo.local=$repository".toString())
        put('JDK_JAVA_OPTIONS', "-Djava.io.tmpdir=$temporary".toString())
    }
    def process = builder.start()
    started << process
    process
}
def said = { String log, String text ->
    def deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2)
    while (!new File(folder, log).text.contains(text)) {
        assert System.nanoTime() < deadline: "$log never said: $text\n${new File(folder, log).text}"
        sleep 100
    }
}

try {
    assert type(build, 'build.txt').waitFor() == 0: new File(folder, 'build.txt').text
    def one = type(first, 'first.txt')
    def other = type(second, 'second.txt')
    said('first.txt', ' is here')
    said('second.txt', ' is here')
    said('first.txt', ' says hello')
    said('second.txt', ' says hello')
    said('first.txt', 'codec netty-codec-quic')

    // Ends it as Ctrl-C does, which processes ignore whose shell runs in the background.
    assert ['kill', '-TERM', "${other.pid()}"].execute().waitFor() == 0
    said('first.txt', ' is gone: left')
    // It has said goodbye before it ends, and keeps its port and its data until then.
    assert other.waitFor(2, TimeUnit.MINUTES)

    def nodes = ['first.txt': one, 'again.txt': type(second, 'again.txt')]
    said('again.txt', ' says hello')
    said('again.txt', 'Started ShopApplication')

    assert type(look, 'views.json').waitFor() == 0
    assert new JsonSlurper().parse(new File(folder, 'views.json')).active.size() == 1

    // The next run that begins, by the log that shows it. As for a reader, the id of the process comes from that line.
    def begun = {
        nodes.keySet().collectMany { log ->
            (new File(folder, log).text =~ /INFO (\d+) .*: Writing (\S+), attempt 1\n/).collect { [log: log, pid: it[1], id: it[2]] }
        }
    }
    def earlier = begun()
    def deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2)
    while (begun() == earlier) {
        assert System.nanoTime() < deadline: 'the job never ran'
        sleep 100
    }
    def run = (begun() - earlier).first()
    assert run.pid == "${nodes[run.log].pid()}".toString()
    // A reader needs a moment too.
    sleep 3000
    assert type(kill.replaceFirst(/\d+$/, run.pid), 'kill.txt').waitFor() == 0

    def survivor = nodes.keySet().find { it != run.log }
    said(survivor, ' is gone: failed')
    said(survivor, "Writing $run.id, attempt 2")
    said(survivor, "Finished $run.id")
    assert !new File(folder, run.log).text.contains("Finished $run.id")
    assert begun().count { it.id == run.id } == 1

    type(run.log == 'first.txt' ? first : second, 'back.txt')
    said('back.txt', ' says hello')
} finally {
    started*.destroyForcibly()
}
