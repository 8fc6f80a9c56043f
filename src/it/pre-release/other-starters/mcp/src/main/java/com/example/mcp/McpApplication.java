package com.example.mcp;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.ai.mcp.annotation.McpTool;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

@SpringBootApplication
@RestController
public class McpApplication {

    @McpTool(description = "Names the article of the day.")
    public String article() {
        return "tea";
    }

    /** Calls the tool as a client of the server does. */
    @GetMapping("/tool")
    String tool(HttpServletRequest request) {
        return RestClient.create("http://127.0.0.1:" + request.getLocalPort())
                .post()
                .uri("/mcp")
                .contentType(MediaType.APPLICATION_JSON)
                .accept(MediaType.APPLICATION_JSON, MediaType.TEXT_EVENT_STREAM)
                .body("""
                        {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                         "params": {"name": "article", "arguments": {}}}
                        """)
                .retrieve()
                .body(JsonNode.class)
                .at("/result/content/0/text")
                .asString();
    }
}
