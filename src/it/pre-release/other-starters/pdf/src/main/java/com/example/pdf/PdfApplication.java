package com.example.pdf;

import com.lowagie.text.Document;
import com.lowagie.text.DocumentException;
import com.lowagie.text.Paragraph;
import com.lowagie.text.pdf.PdfReader;
import com.lowagie.text.pdf.PdfWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class PdfApplication {

    private static final byte[] PASSWORD = "password".getBytes(StandardCharsets.UTF_8);

    /** Writes an encrypted document, and reads its title back. iText takes AES from Bouncy Castle. */
    @GetMapping("/title")
    String title() throws DocumentException, IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Document document = new Document();
        PdfWriter.getInstance(document, file).setEncryption(PASSWORD, PASSWORD, 0, PdfWriter.ENCRYPTION_AES_128);
        document.addTitle("invoice");
        document.open();
        document.add(new Paragraph("tea"));
        document.close();
        return (String) new PdfReader(file.toByteArray(), PASSWORD).getInfo().get("Title");
    }
}
