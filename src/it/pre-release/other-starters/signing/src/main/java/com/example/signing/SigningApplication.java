package com.example.signing;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Security;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.cms.CMSSignedDataGenerator;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoGeneratorBuilder;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoVerifierBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Registers a provider of Bouncy Castle before the node starts, and signs with it. */
@SpringBootApplication
@RestController
public class SigningApplication {

    private static final String ALGORITHM = "SHA256withRSA";

    private final Provider provider;

    SigningApplication(@Value("${signing.provider}") Class<? extends Provider> type) {
        provider = BeanUtils.instantiateClass(type);
        Security.addProvider(provider);
    }

    @GetMapping("/signature")
    String signature() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", provider);
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        X509CertificateHolder certificate = certificate(keys);

        CMSSignedData received = new CMSSignedData(sign("invoice", keys, certificate));
        boolean valid = received.getSignerInfos()
                .iterator()
                .next()
                .verify(new JcaSimpleSignerInfoVerifierBuilder()
                        .setProvider(provider)
                        .build(certificate));
        return valid ? "valid" : "invalid";
    }

    private X509CertificateHolder certificate(KeyPair keys) throws Exception {
        X500Name name = new X500Name("CN=shop");
        Date tomorrow = new Date(System.currentTimeMillis() + 86_400_000);
        return new JcaX509v3CertificateBuilder(name, BigInteger.ONE, new Date(0), tomorrow, name, keys.getPublic())
                .build(new JcaContentSignerBuilder(ALGORITHM)
                        .setProvider(provider)
                        .build(keys.getPrivate()));
    }

    private byte[] sign(String text, KeyPair keys, X509CertificateHolder certificate) throws Exception {
        CMSSignedDataGenerator generator = new CMSSignedDataGenerator();
        generator.addSignerInfoGenerator(new JcaSimpleSignerInfoGeneratorBuilder()
                .setProvider(provider)
                .build(ALGORITHM, keys.getPrivate(), certificate));
        return generator
                .generate(new CMSProcessableByteArray(text.getBytes(StandardCharsets.UTF_8)), true)
                .getEncoded();
    }
}
