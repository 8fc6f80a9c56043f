# Mistakes of the first day; MistakesTests runs them. Each is a small application:
#
#   code, annotations      members and annotations of a configuration class that extends Newcomer
#   properties, variables  its settings; a key without a value removes one of Instance's defaults
#   database               'true' gives it a DataSource and turns barrel.p2p.jdbc on
#   peer                   the properties of a second instance, which starts first
#   works                  what its author wants to be true; by default, that saw() was called
#   cause, advice          what it must be told, in a failure, a problem or the log
#   fix                    the replacements in all of the above that follow the advice
#   source                 the public question or troubleshooting page, about Spring or a library, on which it is modelled

# Configuration

- mistake: The Erlang library's key for the trust mode
  properties: barrel.p2p.auth_trust_mode=strict
  works: config().auth().trustMode() == TrustMode.STRICT
  cause: auth_trust_mode is not a property
  advice: Rename it to barrel.p2p.auth.trust-mode
  fix:
    auth_trust_mode: auth.trust-mode

- mistake: A dot in place of a dash
  properties: barrel.p2p.cluster.name=orders
  works: config().clusterName().equals("orders")
  cause: cluster.name is not a property of this version
  advice: did you mean barrel.p2p.cluster-name?
  fix:
    cluster.name: cluster-name

- mistake: The settings are indented below spring
  source: https://tech-learn.dev/spring-boot/setup-configuration/springboot-application-yml
  properties: spring.barrel.p2p.cluster-name=orders
  works: config().clusterName().equals("orders")
  cause: spring.barrel.p2p.cluster-name is not a property of this version
  advice: must not be indented
  fix:
    spring.barrel: barrel

- mistake: The prefix is written as the artifact
  properties: barrel-p2p.auth.trust-mode=strict
  works: config().auth().trustMode() == TrustMode.STRICT
  cause: barrel-p2p.auth.trust-mode is not a property of this version
  advice: did you mean barrel.p2p.auth.trust-mode?
  fix:
    barrel-p2p: barrel.p2p

- mistake: The port is set as that of a web server
  properties: barrel.p2p.port=9100
  works: config().listenPort() == 9100
  cause: barrel.p2p.port is not a property of this version
  advice: did you mean barrel.p2p.listen-port?
  fix:
    p2p.port: p2p.listen-port

- mistake: A variable has an underscore for one dash only
  source: https://github.com/spring-projects/spring-boot/issues/11194
  database: 'true'
  variables: BARREL_P2P_JDBC_EXACTLYONCE_MAX_CONCURRENT_RUNS=3
  works: bean(io.barrel.p2p.spring.boot.jdbc.JdbcProperties.class).exactlyOnce().maxConcurrentRuns() == 3
  cause: MAX_CONCURRENT_RUNS is not a property of this version
  advice: variable is BARREL_P2P_JDBC_EXACTLYONCE_MAXCONCURRENTRUNS
  fix:
    EXACTLYONCE_MAX_CONCURRENT_RUNS: EXACTLYONCE_MAXCONCURRENTRUNS

- mistake: A variable's name is used in a properties file
  source: https://github.com/spring-projects/spring-boot/issues/98
  properties: BARREL_P2P_CLUSTER_NAME=orders
  works: config().clusterName().equals("orders")
  cause: BARREL_P2P_CLUSTER_NAME is not a property of this version
  advice: did you mean barrel.p2p.cluster-name?
  fix:
    BARREL_P2P_CLUSTER_NAME: barrel.p2p.cluster-name

- mistake: The elements of a list in variables are counted from 1
  source: https://www.nineya.com/archive/44709.html
  variables: BARREL_P2P_PREVIOUSCOOKIES_1=the-former-secret
  works: config().auth().previousCookies().size() == 1
  cause: barrel.p2p.previous-cookies
  advice: indexes begin at 0
  fix:
    S_1: S_0

- mistake: A placeholder refers to a variable that is not set
  source: http://www.kouhan.cn/en/article/00029580
  properties: barrel.p2p.cluster-name=${CLUSTER}
  variables: OTHER=orders
  works: config().clusterName().equals("orders")
  cause: refers to a variable that is not set
  advice: set CLUSTER
  fix:
    OTHER=: CLUSTER=

- mistake: A duration is a number of seconds
  properties: |-
    barrel.p2p.membership.shuffle-period=10
    barrel.p2p.cluster-name=orders
  works: config().membership().shufflePeriod().toSeconds() == 10
  cause: shuffle-period=10 means 10ms
  advice: Write 10s
  fix:
    '=10': '=10s'

- mistake: A switch is in quotes
  database: 'true'
  properties: barrel.p2p.jdbc.enabled="true"
  works: bean(io.barrel.p2p.spring.boot.jdbc.JdbcProperties.class).enabled()
  cause: must be true or false
  advice: without quotes
  fix:
    '"true"': 'true'

- mistake: A value of an enum is guessed
  properties: barrel.p2p.auth.trust-mode=pinned
  works: config().auth().trustMode() == TrustMode.STRICT
  cause: Failed to bind properties under 'barrel.p2p.auth.trust-mode'
  advice: STRICT
  fix:
    pinned: strict

- mistake: The database is configured, but not turned on
  database: 'true'
  properties: |-
    barrel.p2p.jdbc.enabled
    barrel.p2p.jdbc.initialize-schema=always
  works: bean(io.barrel.p2p.spring.boot.jdbc.JdbcProperties.class).enabled()
  cause: its feature is not active
  advice: Set barrel.p2p.jdbc.enabled to true
  fix:
    "jdbc.enabled\n": "jdbc.enabled=true\n"

- mistake: The database is turned on without a DataSource
  database: 'no'
  properties: barrel.p2p.jdbc.enabled=true
  works: bean(io.barrel.p2p.spring.boot.jdbc.JdbcProperties.class).enabled()
  cause: needs a DataSource
  advice: set spring.datasource.url
  fix:
    'no': 'true'

- mistake: The node's name has no host
  properties: barrel.p2p.node-name=orders-1
  works: self().toString().equals("orders-1@test")
  cause: barrel.p2p.node-name=orders-1
  advice: must have the form name@host
  fix:
    '=orders-1': '=orders-1@test'

- mistake: A seed node is written as a URL
  peer: ''
  properties: 'barrel.p2p.contact-nodes=udp://10.0.0.1:9100'
  works: members() == 2
  cause: a contact is not a URL
  advice: 'leave out ''udp://'''
  fix:
    'udp://': ''

- mistake: A seed node has the port of its web server
  peer: ''
  properties: 'barrel.p2p.contact-nodes=10.0.0.1:8080'
  works: members() == 2
  cause: '10.0.0.1:8080: nothing answered'
  advice: If they run, check that barrel.p2p.contact-nodes or the discovery names their listen ports
  fix:
    ':8080': ':9100'

- mistake: Two instances have different cookies
  peer: ''
  properties: barrel.p2p.cookie=another-secret-of-a-cluster
  works: members() == 2
  cause: the cookies differ
  advice: check barrel.p2p.cookie
  fix:
    '=another-secret-of-a-cluster': '=the-secret-of-a-virtual-cluster'

- mistake: Two instances have different cluster names
  peer: barrel.p2p.cluster-name=orders
  properties: barrel.p2p.cluster-name=Orders
  works: members() == 2
  cause: belongs to another cluster
  advice: check barrel.p2p.cluster-name
  fix:
    '=Orders': '=orders'

- mistake: A node for other hosts has no cookie
  properties: barrel.p2p.cookie
  works: members() == 1
  cause: works only on loopback
  advice: set barrel.p2p.cookie to the same secret
  fix:
    barrel.p2p.cookie: barrel.p2p.cookie=a-long-secret-of-this-cluster

- mistake: Two instances have the same node name
  peer: ''
  properties: barrel.p2p.node-name=peer@test
  works: members() == 2
  cause: the peer calls itself peer@test
  advice: Give each node its own barrel.p2p.node-name
  fix:
    '=peer@test': '=second@test'

# Scheduling

- mistake: Scheduling is not enabled
  source: https://debugly.pages.dev/blog/posts/spring-scheduled-task-not-running-troubleshooting/
  annotations: '@Description("")'
  code: |-
    @LeaderOnly("report") @Scheduled(fixedRate = 50)
    public void run() { saw("run"); }
  cause: never runs, because scheduling is not enabled
  advice: Add @EnableScheduling
  fix:
    '@Description("")': '@EnableScheduling'

- mistake: A cron expression has five fields
  source: https://toolkeg.com/en/tools/cron-tool
  code: |-
    @P2pScheduled(name = "report", cron = "* * * * *", zone = "UTC")
    void run() { saw("run"); }
  cause: must consist of 6 fields
  advice: Write second, minute, hour
  fix:
    '"* * * * *"': '"0 * * * * *"'

- mistake: A cron expression has no zone
  source: https://ask.csdn.net/questions/9236321
  code: |-
    @P2pScheduled(name = "report", cron = "0 * * * * *")
    void run() { saw("run"); }
  cause: a cron expression without a zone
  advice: Set the time zone
  fix:
    '* * *")': '* * *", zone = "UTC")'

- mistake: The zone is guessed
  source: https://ask.csdn.net/questions/9236321
  code: |-
    @P2pScheduled(name = "report", cron = "0 * * * * *", zone = "Berlin")
    void run() { saw("run"); }
  cause: has the zone 'Berlin'
  advice: Europe/Berlin
  fix:
    Berlin: Europe/Berlin

- mistake: A cron expression never matches
  source: https://debugly.pages.dev/blog/posts/spring-scheduled-task-not-running-troubleshooting/
  code: |-
    @P2pScheduled(name = "report", cron = "0 0 0 30 2 *", zone = "UTC")
    void run() { saw("run"); }
  cause: which never matches
  advice: Correct the day or the month
  fix:
    '0 0 0 30 2 *': '0 * * * * *'

- mistake: A job has no schedule
  source: https://www.yawintutor.com/scheduler-exactly-one-of-the-cron-attributes-is-required/
  code: |-
    @P2pScheduled(name = "report", initialDelay = "10s")
    void run() { saw("run"); }
  cause: has no schedule
  advice: Set either cron and zone, or fixedRate, or fixedDelay
  fix:
    initialDelay: fixedRate

- mistake: A job has two schedules
  source: https://www.yawintutor.com/scheduler-exactly-one-of-the-cron-attributes-is-required/
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s", fixedDelay = "10s")
    void run() { saw("run"); }
  cause: has a fixedRate and a fixedDelay
  advice: Set either cron and zone, or fixedRate, or fixedDelay
  fix:
    ', fixedDelay = "10s"': ''

- mistake: A job has a parameter
  source: https://ask.csdn.net/questions/9236321
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s")
    void run(String region) { saw("run"); }
  cause: has parameters other than an Occurrence
  advice: as the only parameter, or none
  fix:
    String region: ''

- mistake: A job returns a value
  source: https://ask.csdn.net/questions/9236321
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s")
    int run() { saw("run"); return 1; }
  cause: returns a value that is not used
  advice: Return void
  fix:
    int run: void run
    ' return 1;': ''

- mistake: A job is also @Async
  source: https://ask.csdn.net/questions/9236321
  annotations: '@EnableAsync'
  code: |-
    @Async @P2pScheduled(name = "report", fixedRate = "10s")
    public void run() { saw("run"); }
  cause: is also @Async
  advice: Remove @Async
  fix:
    '@Async ': ''

- mistake: A job throws
  source: https://debugly.pages.dev/blog/posts/spring-scheduled-task-not-running-troubleshooting/
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s")
    void run() { throw new IllegalStateException("no report"); }
  cause: 'java.lang.IllegalStateException: no report'
  advice: Read the log of newcomer@test
  fix:
    throw new IllegalStateException("no report"): saw("run")

- mistake: The placeholder of a schedule is not set
  properties: reports.rate=10s
  code: |-
    @P2pScheduled(name = "report", fixedRate = "${report.rate}")
    void run() { saw("run"); }
  cause: Could not resolve placeholder 'report.rate'
  advice: Set the property
  fix:
    reports.rate=: report.rate=

- mistake: A rate is a number of seconds
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10")
    void run() { saw("run"); }
  cause: has the fixedRate '10'
  advice: such as 15m
  fix:
    '"10"': '"10s"'

- mistake: A job keeps its @Scheduled
  code: |-
    @Scheduled(fixedRate = 10000) @P2pScheduled(name = "report", fixedRate = "10s")
    void run() { saw("run"); }
  cause: is also @Scheduled
  advice: Remove one of the two annotations
  fix:
    '@Scheduled(fixedRate = 10000) ': ''

- mistake: A copied job keeps its name
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s")
    void run() { saw("run"); }
    @P2pScheduled(name = "report", fixedDelay = "10s")
    void clean() { saw("clean"); }
  works: seen.containsAll(List.of("run", "clean"))
  cause: has the same job name 'report'
  advice: Give each job a name of its own
  fix:
    '"report", fixedDelay': '"cleanup", fixedDelay'

- mistake: A job is exactlyOnce without a database
  database: 'no'
  code: |-
    @P2pScheduled(name = "report", fixedRate = "10s", exactlyOnce = true)
    void run() { saw("run"); }
  cause: needs the table p2p_run
  advice: Set barrel.p2p.jdbc.enabled=true
  fix:
    'no': 'true'

- mistake: A @Scheduled method runs on every instance
  source: https://github.com/lukas-krecan/ShedLock/issues/350
  annotations: '@EnableScheduling'
  peer: ''
  code: |-
    @Scheduled(fixedRate = 10000)
    void run() { saw("run"); }
  cause: runs on every instance
  advice: replace the annotation with @P2pScheduled
  fix:
    '@Scheduled(fixedRate = 10000)': '@P2pScheduled(name = "report", fixedRate = "10s")'

- mistake: The leader's method is private
  source: https://ask.csdn.net/questions/9236321
  annotations: '@EnableScheduling'
  code: |-
    @LeaderOnly("report") @Scheduled(fixedRate = 50)
    private void run() { saw("run"); }
  cause: is private
  advice: Make it neither private, final nor static
  fix:
    private: public

- mistake: The leader's method has a cron expression
  source: https://github.com/lukas-krecan/ShedLock/issues/730
  annotations: '@EnableScheduling'
  code: |-
    @LeaderOnly("report") @Scheduled(cron = "* * * * * *")
    public void run() { saw("run"); }
  cause: would be lost
  advice: set mayMissTicks = true
  fix:
    '"report")': value = "report", mayMissTicks = true)

- mistake: A reminder's topic is misspelled
  code: |-
    @ReminderListener("unpaid") void remind(String order) { saw(order); }
    public CompletionStage<?> use() {
      return reminders().schedule("unpayed", "A-17", Reminder.in(Duration.ofSeconds(10)), "A-17");
    }
  cause: No member handles this topic
  advice: 'Similar names: unpaid'
  fix:
    unpayed: unpaid

- mistake: Two methods listen to the same reminders
  code: |-
    @ReminderListener("unpaid") void remind(String order) { saw(order); }
    @ReminderListener("unpaid") void log(String order) {}
    public CompletionStage<?> use() {
      return reminders().schedule("unpaid", "A-17", Reminder.in(Duration.ofSeconds(10)), "A-17");
    }
  cause: handles the topic 'unpaid', and so does
  advice: Give each its own topic
  fix:
    '"unpaid") void log': '"shipped") void log'

# Messaging

- mistake: A broadcast's class has no getters
  code: |-
    public static class Order {
      private String id;
      Order with(String id) { this.id = id; return this; }
      public String id() { return id; }
    }
    @P2pListener("orders") void on(Order order) { saw(order.id()); }
    public CompletionStage<?> use() { return template().publish("orders", new Order().with("A-17")); }
  works: seen.equals(List.of("A-17"))
  cause: App$Order is written as {}
  advice: Add getters
  fix:
    public String id(): public String getId()
    '.id()': '.getId()'

- mistake: A reminder's class has no getters
  code: |-
    public static class Order {
      private String id;
      Order with(String id) { this.id = id; return this; }
      public String id() { return id; }
    }
    @ReminderListener("unpaid") void on(Order order) { saw(order.id()); }
    public CompletionStage<?> use() {
      return reminders().schedule("unpaid", "A-17", Reminder.in(Duration.ofSeconds(10)), new Order().with("A-17"));
    }
  works: seen.equals(List.of("A-17"))
  cause: App$Order is written as {}
  advice: Add getters
  fix:
    public String id(): public String getId()
    '.id()': '.getId()'

- mistake: A map's class has no getters
  code: |-
    public static class Order {
      private String id;
      Order with(String id) { this.id = id; return this; }
      public String id() { return id; }
    }
    public CompletionStage<?> use() {
      return maps().map("orders", String.class, Order.class).put("a", new Order().with("A-17"));
    }
  works: maps().map("orders", String.class, Order.class).get("a").orElseThrow().id().equals("A-17")
  cause: App$Order is written as {}
  advice: Add getters
  fix:
    public String id(): public String getId()
    '.id()': '.getId()'

- mistake: A service's class has no getters
  code: |-
    public static class Order {
      private String id;
      Order with(String id) { this.id = id; return this; }
      public String id() { return id; }
    }
    public interface Orders { CompletionStage<String> find(Order order); }
    @Component @P2pService("orders") static class Desk implements Orders {
      public CompletionStage<String> find(Order order) { return CompletableFuture.completedFuture(order.id()); }
    }
    public CompletionStage<?> use() {
      return client(Orders.class, "orders").find(new Order().with("A-17")).thenAccept(App::saw);
    }
  works: seen.equals(List.of("A-17"))
  cause: App$Order is written as {}
  advice: Add getters
  fix:
    public String id(): public String getId()
    '.id()': '.getId()'

- mistake: A listener's class has no usable constructor
  source: https://github.com/OlgaMaciaszek/coffee/issues/3
  code: |-
    public static class Order {
      private final String id;
      private Order(String id, int cents) { this.id = id; }
      static Order of(String id) { return new Order(id, 0); }
      public String getId() { return id; }
    }
    @P2pListener("orders") void on(Order order) { saw(order.getId()); }
    public CompletionStage<?> use() { return template().publish("orders", Order.of("A-17")); }
  works: seen.equals(List.of("A-17"))
  cause: no usable constructor or deserializer for
  advice: annotate one with @JsonCreator
  fix:
    private Order(: '@JsonCreator(mode = JsonCreator.Mode.PROPERTIES) Order('
    ', int cents': ''
    '(id, 0)': '(id)'

- mistake: A reminder's class has no usable constructor
  source: https://github.com/spring-projects/spring-modulith/issues/1480
  code: |-
    public static class Order {
      private final String id;
      private Order(String id, int cents) { this.id = id; }
      static Order of(String id) { return new Order(id, 0); }
      public String getId() { return id; }
    }
    @ReminderListener("unpaid") void on(Order order) { saw(order.getId()); }
    public CompletionStage<?> use() {
      return reminders().schedule("unpaid", "A-17", Reminder.in(Duration.ofSeconds(10)), Order.of("A-17"));
    }
  works: seen.equals(List.of("A-17"))
  cause: no usable constructor or deserializer for
  advice: annotate one with @JsonCreator
  fix:
    private Order(: '@JsonCreator(mode = JsonCreator.Mode.PROPERTIES) Order('
    ', int cents': ''
    '(id, 0)': '(id)'

- mistake: A handler's class has no usable constructor
  source: https://github.com/dapr/java-sdk/issues/385
  code: |-
    public static class Order {
      private final String id;
      private Order(String id, int cents) { this.id = id; }
      static Order of(String id) { return new Order(id, 0); }
      public String getId() { return id; }
    }
    @P2pHandler("orders") void on(Order order) { saw(order.getId()); }
    public CompletionStage<?> use() { return template().send(self(), "orders", Order.of("A-17")); }
  works: seen.equals(List.of("A-17"))
  cause: no usable constructor or deserializer for
  advice: annotate one with @JsonCreator
  fix:
    private Order(: '@JsonCreator(mode = JsonCreator.Mode.PROPERTIES) Order('
    ', int cents': ''
    '(id, 0)': '(id)'

- mistake: A class within the payload has no usable constructor
  source: https://github.com/odrotbohm/sos/issues/15
  code: |-
    public static class Order {
      private final String id;
      private Order(String id, int cents) { this.id = id; }
      static Order of(String id) { return new Order(id, 0); }
      public String getId() { return id; }
    }
    public record Completed(List<Order> orders) {}
    @P2pListener("orders") void on(Completed event) { saw(event.orders().get(0).getId()); }
    public CompletionStage<?> use() { return template().publish("orders", new Completed(List.of(Order.of("A-17")))); }
  works: seen.equals(List.of("A-17"))
  cause: no usable constructor or deserializer for
  advice: annotate one with @JsonCreator
  fix:
    private Order(: '@JsonCreator(mode = JsonCreator.Mode.PROPERTIES) Order('
    ', int cents': ''
    '(id, 0)': '(id)'

- mistake: A payload is made only by its builder
  source: https://github.com/sngular/scs-multiapi-plugin/issues/332
  code: |-
    public static class Order {
      private final String id;
      private Order(Builder builder) { id = builder.id; }
      public String getId() { return id; }
      public static class Builder {
        public String id = "A-17";
        Order build() { return new Order(this); }
      }
    }
    @P2pListener("orders") void on(Order order) { saw(order.getId()); }
    public CompletionStage<?> use() { return template().publish("orders", new Order.Builder().build()); }
  works: seen.equals(List.of("A-17"))
  cause: no usable constructor or deserializer for
  advice: annotate one with @JsonCreator
  fix:
    '  private Order(': "  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)\n  Order("

- mistake: A payload is a class of a library
  source: https://github.com/spring-attic/reactor-rabbitmq/issues/18
  code: |-
    public record Size(long toBytes) {}
    @P2pListener("orders") void on(org.springframework.util.unit.DataSize size) { saw(size.toBytes()); }
    public CompletionStage<?> use() { return template().publish("orders", org.springframework.util.unit.DataSize.ofBytes(17)); }
  works: seen.equals(List.of("17"))
  cause: no usable constructor or deserializer for org.springframework.util.unit.DataSize
  advice: Make it a record
  fix:
    org.springframework.util.unit.DataSize: Size
    Size.ofBytes: new Size

- mistake: A listener takes an interface
  code: |-
    public interface Event { String id(); }
    public record Placed(String id) implements Event {}
    @P2pListener("orders") void on(Event event) { saw(event.id()); }
    public CompletionStage<?> use() { return template().publish("orders", new Placed("A-17")); }
  works: seen.equals(List.of("A-17"))
  cause: App$Event is an interface or an abstract class
  advice: declare a concrete type
  fix:
    on(Event: on(Placed

- mistake: A listener returns a value
  code: |-
    @P2pListener("orders") String on(String order) { saw(order); return order; }
    public CompletionStage<?> use() { return template().publish("orders", "A-17"); }
  works: seen.equals(List.of("A-17"))
  cause: returns a value, which a listener cannot do
  advice: Change its return type to void
  fix:
    String on: void on
    ' return order;': ''

- mistake: A listener takes two payloads
  code: |-
    public record Order(String id) {}
    @P2pListener("orders") void on(Order order, Integer cents) { saw(order.id()); }
    public CompletionStage<?> use() { return template().publish("orders", new Order("A-17")); }
  works: seen.equals(List.of("A-17"))
  cause: takes the payload as more than one type
  advice: Keep only one of them
  fix:
    ', Integer cents': ''

- mistake: A message's address is misspelled
  code: |-
    @P2pHandler("orders") String on(String order) { saw(order); return "ok"; }
    public CompletionStage<?> use() { return template().request(self(), "order", "A-17", String.class); }
  works: seen.equals(List.of("A-17"))
  cause: has no handler for this address
  advice: send it to a node that has one
  fix:
    '"order", "A': '"orders", "A'

- mistake: A service's bean lacks @P2pService
  code: |-
    public interface Orders { CompletionStage<String> find(String id); }
    @Component static class Desk implements Orders {
      public CompletionStage<String> find(String id) { return CompletableFuture.completedFuture(id); }
    }
    public CompletionStage<?> use() { return client(Orders.class, "orders").find("A-17").thenAccept(App::saw); }
  works: seen.equals(List.of("A-17"))
  cause: App$Desk' implements Orders
  advice: has no @P2pService
  fix:
    '@Component': '@Component @P2pService("orders")'

- mistake: A service's name is misspelled
  code: |-
    public interface Orders { CompletionStage<String> find(String id); }
    @Component @P2pService("orders") static class Desk implements Orders {
      public CompletionStage<String> find(String id) { return CompletableFuture.completedFuture(id); }
    }
    public CompletionStage<?> use() { return client(Orders.class, "order").find("A-17").thenAccept(App::saw); }
  works: seen.equals(List.of("A-17"))
  cause: 'No member that is alive offers order:'
  advice: 'Similar names: orders'
  fix:
    '"order")': '"orders")'

# Caching

- mistake: The cache manager keeps its entries in a plain map
  source: https://fixdevs.com/blog/spring-cache-not-working/
  annotations: '@EnableCaching'
  peer: |-
    spring.cache.type=simple
    barrel.p2p.cache.wrap=false
  properties: |-
    spring.cache.type=simple
    barrel.p2p.cache.wrap=false
  code: |-
    @Cacheable("prices") public int price(String item) { saw(item); return 1; }
    public CompletionStage<?> use() { return CompletableFuture.completedFuture(bean(App.class).price("book")); }
  works: bean(CacheManager.class).getCache("prices").getClass().getName().startsWith("io.barrel.p2p")
  cause: ConcurrentMapCacheManager) stay on this node
  advice: set barrel.p2p.cache.wrap=true
  fix:
    wrap=false: wrap=true

- mistake: The application defines its own Caffeine cache manager
  source: https://github.com/spring-projects/spring-framework/issues/25229
  annotations: '@EnableCaching'
  peer: barrel.p2p.cache.wrap=false
  properties: barrel.p2p.cache.wrap=false
  code: |-
    @Bean CacheManager own() { return new org.springframework.cache.caffeine.CaffeineCacheManager(); }
    @Cacheable("prices") public int price(String item) { saw(item); return 1; }
    public CompletionStage<?> use() { return CompletableFuture.completedFuture(bean(App.class).price("book")); }
  works: bean(CacheManager.class).getCache("prices").getClass().getName().startsWith("io.barrel.p2p")
  cause: CaffeineCacheManager) stay on this node
  advice: set barrel.p2p.cache.wrap=true
  fix:
    wrap=false: wrap=true

- mistake: A cache's expiry is called time-to-live
  source: https://github.com/SuppieRK/spring-boot-multilevel-cache-starter/issues/132
  annotations: '@EnableCaching'
  properties: barrel.p2p.cache.caches.prices.time-to-live=5m
  code: |-
    @Cacheable("prices") public int price(String item) { saw(item); return 1; }
    public CompletionStage<?> use() { return CompletableFuture.completedFuture(bean(App.class).price("book")); }
  works: '((com.github.benmanes.caffeine.cache.Cache<?, ?>) bean(CacheManager.class).getCache("prices").getNativeCache()).policy().expireAfterWrite().isPresent()'
  cause: It names no option of a cache
  advice: expire-after-write
  fix:
    time-to-live: expire-after-write

- mistake: Settings by cache meet the application's own cache manager
  source: https://github.com/stepio/coffee-boots/issues/138
  annotations: '@EnableCaching'
  properties: barrel.p2p.cache.caches.prices.maximum-size=5
  code: |-
    @Bean CacheManager own() {
      var manager = new org.springframework.cache.caffeine.CaffeineCacheManager();
      return manager;
    }
    @Cacheable("prices") public int price(String item) { saw(item); return 1; }
    public CompletionStage<?> use() { return CompletableFuture.completedFuture(bean(App.class).price("book")); }
  works: '((com.github.benmanes.caffeine.cache.Cache<?, ?>) bean(CacheManager.class).getCache("prices").getNativeCache()).policy().eviction().isPresent()'
  cause: it applies only to a P2pCacheManager
  advice: configure the caches in the application's own cache manager
  fix:
    caches.prices.maximum-size=5: wrap=true
    '  return manager;': "  manager.setCacheSpecification(\"maximumSize=5\");\n  return manager;"

- mistake: The settings of a cache leave out a level
  source: https://github.com/spring-projects/spring-boot/issues/10795
  annotations: '@EnableCaching'
  properties: barrel.p2p.cache.prices.expire-after-write=5m
  code: |-
    @Cacheable("prices") public int price(String item) { saw(item); return 1; }
    public CompletionStage<?> use() { return CompletableFuture.completedFuture(bean(App.class).price("book")); }
  works: '((com.github.benmanes.caffeine.cache.Cache<?, ?>) bean(CacheManager.class).getCache("prices").getNativeCache()).policy().expireAfterWrite().isPresent()'
  cause: cache.prices.expire-after-write is not a property of this version
  advice: did you mean barrel.p2p.cache.caches.prices.expire-after-write?
  fix:
    cache.prices: cache.caches.prices

- mistake: An object is the key of a cache
  source: https://fixdevs.com/blog/spring-cache-not-working/
  annotations: '@EnableCaching'
  peer: ''
  code: |-
    public static class Item { public String id = "book"; }
    @CacheEvict(value = "prices") public void change(Item item) { saw(item.id); }
    public CompletionStage<?> use() { bean(App.class).change(new Item()); return CompletableFuture.completedFuture(null); }
  cause: whose equals method other nodes cannot reproduce
  advice: Use an id as the key
  fix:
    value = "prices"): 'value = "prices", key = "#item.id")'
