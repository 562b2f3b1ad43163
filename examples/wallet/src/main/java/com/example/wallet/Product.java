package com.example.wallet;

/** Product of the shop, with its price in fen. */
public enum Product {
    TEA("Longjing tea", 6_800), CUPS("Two porcelain cups", 12_000), TEAPOT("Yixing teapot", 36_000);

    public final String title;
    public final long price;

    Product(final String title, final long price) {
        this.title = title;
        this.price = price;
    }
}
