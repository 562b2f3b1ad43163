package com.example.wallet;

import io.suanpan.spring.NumberReusedException;
import io.suanpan.spring.OutcomeUnknownException;
import io.suanpan.spring.WalletDeclinedException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Pages and forms. A form gets its number when the page is made, so a double click or a retry sends the same one. */
@Controller
class WalletController {
    private static final Map<String, String> TITLES = Map.of(
        "credit", "Top-up", "pay", "Payment", "refund", "Refund", "freeze", "Withdrawal", "unfreeze", "Withdrawal returned");

    private final WalletService service;

    WalletController(final WalletService service) {
        this.service = service;
    }

    @GetMapping("/")
    String wallet(final Model model) {
        model.addAllAttributes(service.balances()).addAttribute("number", UUID.randomUUID()).addAttribute("products", Product.values())
            .addAttribute("orders", service.orders()).addAttribute("withdrawals", service.withdrawals());
        return "wallet";
    }

    @GetMapping("/statement")
    String statement(@RequestParam(defaultValue = "0") final long cursor, final Model model) {
        model.addAttribute("statement", service.statement(cursor)).addAttribute("titles", TITLES);
        return "statement";
    }

    @PostMapping("/top-up")
    String topUp(@RequestParam final String number, @RequestParam final String amount, final RedirectAttributes next) {
        service.topUp(number, Yuan.parse(amount));
        return show(next, "done", "Your top-up has arrived.");
    }

    @PostMapping("/pay")
    String pay(@RequestParam final String number, @RequestParam final Product product, final RedirectAttributes next) {
        service.pay(number, product);
        return show(next, "done", "Your order is paid: " + product.title + ".");
    }

    @PostMapping("/refund")
    String refund(@RequestParam final String number, final RedirectAttributes next) {
        service.refund(number);
        return show(next, "done", "Your order is refunded.");
    }

    @PostMapping("/withdraw")
    String withdraw(@RequestParam final String number, @RequestParam final String amount, final RedirectAttributes next) {
        service.withdraw(number, Yuan.parse(amount));
        return show(next, "done", "The amount is frozen until the bank answers.");
    }

    @PostMapping("/bank")
    String bank(@RequestParam final String number, @RequestParam final boolean paid, final RedirectAttributes next) {
        service.finishWithdrawal(number, paid);
        return show(next, "done", paid ? "The bank has paid your withdrawal." : "The bank has rejected it. Your money is back.");
    }

    @ExceptionHandler
    String onDeclined(final WalletDeclinedException decline, final RedirectAttributes next) {
        return show(next, "refused",
            "No money has moved: " + (decline.isInsufficientFunds() ? "the balance is too low." : decline.reason().text()));
    }

    @ExceptionHandler({IllegalArgumentException.class, NumberReusedException.class})
    String onBadInput(final RuntimeException fault, final RedirectAttributes next) {
        return show(next, "refused", "Nothing has changed. Reason: " + fault.getMessage() + ".");
    }

    /** Never says "failed": the customer would pay again. The page sends the same request with the same number. */
    @ExceptionHandler(OutcomeUnknownException.class)
    @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
    String onUnknown(final HttpServletRequest request, final Model model) {
        model.addAttribute("method", request.getMethod()).addAttribute("fields", request.getParameterMap());
        return "unknown";
    }

    private static String show(final RedirectAttributes next, final String kind, final String text) {
        next.addFlashAttribute("kind", kind).addFlashAttribute("notice", text);
        return "redirect:/";
    }
}
