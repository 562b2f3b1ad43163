package io.suanpan.input.file;

import java.util.Comparator;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Currencies of ISO 4217 by their number, which is the number of a ledger. */
public final class Currencies {
    /** Names that Chinese banks write. */
    private static final Map<String, String> NAMED = Stream.of("CNY 人民币 人民幣 人民币元 RMB", "USD 美元 美金", "EUR 欧元 歐元", "HKD 港币 港幣 港元",
        "JPY 日元 日圆 日圓", "GBP 英镑 英鎊", "MOP 澳门元 澳门币 澳門元", "TWD 新台币 新台幣 新臺幣", "SGD 新加坡元", "AUD 澳大利亚元 澳元",
        "CAD 加拿大元 加元", "CHF 瑞士法郎", "NZD 新西兰元", "KRW 韩元 韓元", "THB 泰铢 泰銖", "RUB 卢布 俄罗斯卢布", "MYR 林吉特 马来西亚林吉特")
        .flatMap(names -> Stream.of(names.substring(4).split(" ", -1)).map(name -> Map.entry(name, names.substring(0, 3))))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private Currencies() {}

    /** Letters of the currency that a file names by its letters in any case, or in Chinese. Any other text stays, in capitals. */
    public static String code(final String name) {
        final String capitals = name.toUpperCase(Locale.ROOT);
        return NAMED.getOrDefault(capitals, capitals);
    }

    /** All currencies that have had a number, in the order of their letters. They have the same decimals. */
    public static Stream<Currency> all(final long ledger) {
        return Currency.getAvailableCurrencies().stream().filter(each -> each.getNumericCode() == ledger)
            .sorted(Comparator.comparing(Currency::getCurrencyCode));
    }

    /** Letters of a ledger's currency; empty = it has no currency with a minor unit. */
    public static Optional<String> of(final long ledger) {
        return all(ledger).map(Currency::getCurrencyCode).filter(code -> AmountForm.decimalsOf(code) >= 0).reduce((one, next) -> next);
    }

    /** Digits after the point in a ledger's amounts; empty = as for {@link #of}. */
    public static Optional<Integer> decimals(final long ledger) {
        return of(ledger).map(AmountForm::decimalsOf);
    }
}
