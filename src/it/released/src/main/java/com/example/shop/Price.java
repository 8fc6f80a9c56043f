package com.example.shop;

public record Price(String item, int cents) {}
