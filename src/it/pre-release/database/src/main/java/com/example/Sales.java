package com.example;

import org.springframework.data.jpa.repository.JpaRepository;

interface Sales extends JpaRepository<Sale, String> {}
