package io.barrel.p2p.spring.boot.payloads;

import static io.barrel.p2p.spring.boot.payloads.GeneratedSource.oneOf;

import java.util.List;
import java.util.Random;

/**
 * A random payload class with the field {@code state}, or {@code ignored} if Jackson is told to leave it out.
 *
 * @param type how receivers declare it
 * @param source the class, and a static method of its name that returns a payload
 */
record PayloadClass(String name, String type, String source) {

    private record Kind(String type, String initial, String value) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("Integer", "1", "7"),
            new Kind("Long", "System.currentTimeMillis()", "7L"),
            new Kind("String", "\"a\"", "\"b\""),
            new Kind("BigDecimal", "BigDecimal.ONE", "new BigDecimal(\"2.50\")"),
            new Kind("DayOfWeek", "DayOfWeek.MONDAY", "DayOfWeek.FRIDAY"),
            new Kind("Instant", "Instant.now()", "Instant.EPOCH"),
            new Kind("Date", "new Date()", "new Date(5)"),
            new Kind("Duration", "Duration.ZERO", "Duration.ofDays(1)"),
            new Kind("ZonedDateTime", "null", "Instant.EPOCH.atZone(ZoneId.of(\"Asia/Tokyo\"))"),
            new Kind("AtomicLong", "new AtomicLong()", "new AtomicLong(42)"),
            new Kind("int[]", "new int[2]", "new int[] {0, 5}"),
            new Kind("Optional<Line>", "Optional.of(new Line(\"a\", 1))", "Optional.of(new Line(\"a\", 2))"),
            new Kind("List<String>", "List.of(\"a\", \"b\")", "List.of(\"b\", \"a\")"),
            new Kind("Set<String>", "new TreeSet<>(Set.of(\"user\"))", "Set.of(\"admin\", \"user\")"),
            new Kind(
                    "Set<Part>",
                    "Set.of(Part.of(1), Part.of(2), Part.of(3))",
                    "Set.of(Part.of(1), Part.of(2), Part.of(4))"),
            new Kind("Map<Long, Line>", "Map.of(1L, new Line(\"a\", 1))", "Map.of(2L, new Line(\"a\", 1))"),
            new Kind("Animal", "new Animal()", "new NAMEDog()"),
            new Kind("List<Animal>", "List.of(new Animal())", "List.of(new Animal(), new NAMEDog())"),
            new Kind("Payment", "new Cash(1)", "new Cash(2)"));

    static PayloadClass random(String name, Random random) {
        Kind kind = oneOf(random, KINDS);
        String marker = oneOf(
                random,
                List.of(
                        "",
                        "",
                        "",
                        "",
                        "",
                        "@JsonProperty",
                        "@JsonProperty(\"other\")",
                        "@JsonInclude(JsonInclude.Include.NON_NULL)",
                        "@JsonIgnore",
                        "transient"));
        boolean ignored = marker.equals("@JsonIgnore") || marker.equals("transient");
        String declaration = random.nextInt(8) == 0 && !marker.equals("transient")
                ? "public record NAME(MARKER TYPE FIELD) { static NAME of(TYPE value) { return new NAME(value); } }"
                : bean(random, !ignored && !marker.contains("other"));
        String initial = random.nextBoolean() ? kind.initial() : "null";
        String value = "NAME.of(" + (random.nextInt(5) == 0 ? kind.initial() : kind.value()) + ")";
        int wrapper = random.nextInt(8);
        String type = wrapper == 0 ? "List<NAME>" : wrapper == 1 ? "Envelope<NAME>" : "NAME";
        String payload =
                wrapper == 0 ? "List.of(" + value + ")" : wrapper == 1 ? "new Envelope<>(" + value + ")" : value;
        String source = declaration + "\npublic static class NAMEDog extends Animal { public String state = \"tame\"; }"
                + "\npublic static " + type + " NAME() { return " + payload + "; }\n";
        return new PayloadClass(
                name,
                type.replace("NAME", name),
                source.replace("MARKER", marker)
                        .replace("TYPE", kind.type())
                        .replace("INITIAL", initial)
                        .replace("FIELD", ignored ? "ignored" : "state")
                        .replace("PROPERTY", ignored ? "Ignored" : "State")
                        .replace("NAME", name));
    }

    private static String bean(Random random, boolean mayHaveCreator) {
        boolean constant = random.nextInt(3) == 0;
        String members = "MARKER " + oneOf(random, List.of("private", "private", "protected", "public"))
                + (constant ? " final" : "") + " SLOT FIELD;"
                + oneOf(
                        random,
                        List.of(
                                "",
                                " public SLOT getPROPERTY() { return FIELD; }",
                                " public SLOT FIELD() { return FIELD; }"))
                + (constant || random.nextBoolean() ? "" : " public void setPROPERTY(SLOT value) { FIELD = value; }");
        String own = oneOf(random, List.of("", "public String id = \"7\";"))
                + oneOf(
                        random,
                        List.of(
                                "",
                                " public boolean equals(Object other) { return other instanceof NAME; } public int hashCode() { return 7; }"))
                + " public NAME() { this(INITIAL, 0); } "
                + (mayHaveCreator && random.nextInt(4) == 0
                        ? "@JsonCreator static NAME of(@JsonProperty(\"state\") TYPE value)"
                        : "static NAME of(TYPE value)")
                + " { return new NAME(value, 0); } private NAME(TYPE value, int unused) ";
        String inherited =
                "public static class NAMEBase%s { " + members + " NAMEBase(SLOT value) { FIELD = value; } }\n"
                        + "public static class NAME extends NAMEBase%s { " + own + "{ super(value); } }";
        return oneOf(
                random,
                List.of(
                        ("public static class NAME { " + members + own + "{ FIELD = value; } }")
                                .replace("SLOT", "TYPE"),
                        inherited.formatted("", "").replace("SLOT", "TYPE"),
                        inherited.formatted("<T>", "<TYPE>").replace("SLOT", "T")));
    }
}
