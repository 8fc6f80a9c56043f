package com.example.clinic;

import java.util.List;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

public interface VetRepository extends Repository<Vet, Long> {

    @Transactional(readOnly = true)
    @Cacheable("vets")
    List<Vet> findAll();

    @Transactional(readOnly = true)
    @Cacheable("vets")
    Page<Vet> findAll(Pageable pageable);

    Vet findById(Long id);

    Vet getReferenceById(Long id);

    Vet save(Vet vet);
}
