import java.util.concurrent.TimeUnit

def image = { String name, List<String> modules ->
    def directory = new File(basedir, "target/$name")
    def jlink = new ProcessBuilder(System.getProperty('java.home') + '/bin/jlink', '--add-modules', modules.join(','), '--output', directory.path)
            .redirectErrorStream(true).start()
    def output = jlink.inputStream.text
    assert jlink.waitFor() == 0 : output
    directory
}
def processes = []
def log = { String node -> new File(basedir, "target/${node}.log") }
def start = { File runtime, String node ->
    def process = new ProcessBuilder("$runtime/bin/java".toString(), '-XX:TieredStopAtLevel=1', '-jar', 'target/app.jar', '--spring.main.keep-alive=true',
            '--barrel.p2p.bind-address=127.0.0.1', '--barrel.p2p.discovery.dir=target/discovery', '--barrel.p2p.data-dir=target/' + node)
            .directory(basedir).redirectErrorStream(true).redirectOutput(log(node)).start()
    processes << process
    process
}
def awaitLine = { Process process, String node, String line ->
    for (int second = 0; second < 120 && !log(node).text.contains(line) && process.alive; second++) {
        process.waitFor(1, TimeUnit.SECONDS)
    }
    assert log(node).text.contains(line)
}

def spring = ['java.desktop', 'java.naming']
def node = ['java.management', 'java.sql'] + (Runtime.version().feature() < 22 ? ['jdk.crypto.ec'] : [])
try {
    def complete = image('complete', spring + node)
    def first = start(complete, 'first')
    awaitLine(first, 'first', 'Started MinimalApplication')
    awaitLine(start(complete, 'second'), 'second', 'Joined cluster')
    first.destroyForcibly().waitFor()

    // With the sound keys of the first node.
    awaitLine(start(image('lacking', spring), 'first'), 'first', "Add ${node.join(',')} to --add-modules of jlink")
    assert !log('first').text.contains('damaged')
} finally {
    processes*.destroyForcibly()
}
