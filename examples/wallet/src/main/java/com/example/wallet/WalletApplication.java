package com.example.wallet;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Wallet of one customer in a tea shop. The ledger has the money; the database has orders and withdrawals. */
@SpringBootApplication
public class WalletApplication {
    public static void main(final String[] args) {
        SpringApplication.run(WalletApplication.class, args);
    }
}
