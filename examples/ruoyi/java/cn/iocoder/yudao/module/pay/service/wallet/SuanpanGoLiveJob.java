package cn.iocoder.yudao.module.pay.service.wallet;

import cn.iocoder.yudao.framework.quartz.core.handler.JobHandler;
import io.suanpan.spring.GoLive;
import io.suanpan.spring.GoLiveReport;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletOperations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/**
 * Job {@code suanpanGoLiveJob} for the admin page of scheduled jobs. Its parameter is {@code import}, {@code report}, {@code cure all}, or
 * {@code cure} and the id of a wallet. It answers with a report, and fails if that is not clean.
 */
@Component("suanpanGoLiveJob")
@ConditionalOnProperty("suanpan.mode")
public class SuanpanGoLiveJob implements JobHandler {
    /** Size of the column for a job's result. */
    private static final int MAX_RESULT = 4_000;

    private final GoLive goLive;
    private final WalletOperations wallets;

    public SuanpanGoLiveJob(final GoLive goLive, final WalletOperations wallets) {
        this.goLive = goLive;
        this.wallets = wallets;
    }

    @Override
    public String execute(final String param) {
        final GoLiveReport report = run(param == null ? "" : param.trim());
        final String text = "mode: " + goLive.mode() + ", " + report;
        final String result = text.substring(0, Math.min(text.length(), MAX_RESULT - 100));
        if (!report.isClean()) {
            throw new IllegalStateException(result);
        }
        return result;
    }

    private GoLiveReport run(final String task) {
        if (task.equals("import")) {
            return goLive.importBalances();
        }
        if (task.equals("cure all")) {
            goLive.cureAll();
        } else if (task.matches("cure [1-9][0-9]*")) {
            goLive.cure(wallets.open(task.substring("cure ".length()), Wallet.USER, SuanpanPayWalletService.CURRENCY));
        } else if (!task.equals("report")) {
            throw new IllegalArgumentException("parameter: must be import, report, cure all, or cure and a wallet's id; is " + task);
        }
        return goLive.report();
    }
}
