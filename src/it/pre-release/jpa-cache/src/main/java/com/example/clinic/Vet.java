package com.example.clinic;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.Objects;

/** Equal by its id, also to a proxy of Hibernate. */
@Entity
public class Vet {

    @Id
    @GeneratedValue
    private Long id;

    private String name;

    protected Vet() {}

    Vet(String name) {
        this.name = name;
    }

    public Long getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Vet vet && id != null && id.equals(vet.getId());
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(id);
    }
}
