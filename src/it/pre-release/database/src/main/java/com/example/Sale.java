package com.example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Sale {

    @Id
    private String item;

    protected Sale() {}

    Sale(String item) {
        this.item = item;
    }

    String item() {
        return item;
    }
}
