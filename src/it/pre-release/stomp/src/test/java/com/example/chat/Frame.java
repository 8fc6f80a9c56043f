package com.example.chat;

import java.util.Comparator;
import java.util.List;

/** A STOMP frame as it arrived, without {@code message-id}. A binary body has one character for each byte. */
record Frame(String command, List<String> headers, String body, boolean binary) {

    static Frame parse(String wire, boolean binary) {
        int blankLine = wire.indexOf("\n\n");
        List<String> head = wire.substring(0, blankLine).lines().toList();
        // Order has a meaning only among headers of the same name.
        List<String> headers = head.stream()
                .skip(1)
                .filter(header -> !header.startsWith("message-id:"))
                .sorted(Comparator.comparing(header -> header.substring(0, header.indexOf(':'))))
                .toList();
        return new Frame(head.get(0), headers, wire.substring(blankLine + 2, wire.length() - 1), binary);
    }
}
