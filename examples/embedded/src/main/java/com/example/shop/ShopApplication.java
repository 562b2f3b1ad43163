package com.example.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Shop that keeps its merchants' money in Suanpan. Only application.properties says whether the node is embedded or remote. */
@SpringBootApplication
public class ShopApplication {
    public static void main(final String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }
}
