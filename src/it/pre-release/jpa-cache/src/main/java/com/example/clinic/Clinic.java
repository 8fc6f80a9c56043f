package com.example.clinic;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class Clinic {

    private final VetRepository vets;

    Clinic(VetRepository vets) {
        this.vets = vets;
    }

    @CacheEvict(cacheNames = "vets", allEntries = true)
    public Vet hire(String name) {
        return vets.save(new Vet(name));
    }

    @Cacheable("badges")
    public String badge(Vet vet) {
        return "Dr. " + vets.getReferenceById(vet.getId()).getName();
    }

    @CacheEvict(cacheNames = "badges", key = "#vet")
    public void rename(Vet vet, String name) {
        vets.getReferenceById(vet.getId()).setName(name);
    }

    @Cacheable("doorplates")
    public String doorplate(long id) {
        return vets.getReferenceById(id).getName();
    }
}
