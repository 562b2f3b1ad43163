-- A ledger in PostgreSQL. No account spends more than it has and may borrow.
CREATE TABLE accounts (
    id bigint PRIMARY KEY,
    debits bigint NOT NULL DEFAULT 0,
    credits bigint NOT NULL DEFAULT 0,
    credit_limit bigint NOT NULL,
    CHECK (debits <= credits + credit_limit)
) WITH (fillfactor = 50); -- room for new versions of a row on its page, so that no index changes

-- Orders and their refunds. One row has all three legs. All functions lock customers before
-- merchants, each in the order of their ids. No account is both, so transactions never wait for each other in a circle.
CREATE TABLE orders (
    number text PRIMARY KEY,
    original text, -- number of the order that this row refunds
    customer bigint NOT NULL,
    merchant bigint NOT NULL,
    amount bigint NOT NULL CHECK (amount >= 0),
    first_fee bigint GENERATED ALWAYS AS (1 + (amount * 6000 + 500000) / 1000000) STORED,
    second_fee bigint GENERATED ALWAYS AS (1 + (amount * 3000 + 500000) / 1000000) STORED,
    declined boolean NOT NULL DEFAULT false
);
CREATE UNIQUE INDEX one_refund ON orders (original) WHERE original IS NOT NULL;

-- The fee account has a row for each connection. With one row, all transactions would wait for each other's fsyncs.
CREATE TABLE fees (connection int PRIMARY KEY, debits bigint NOT NULL, credits bigint NOT NULL) WITH (fillfactor = 10);

CREATE VIEW balances AS SELECT id,
    debits + CASE id WHEN 1 THEN (SELECT coalesce(sum(fees.debits), 0) FROM fees) ELSE 0 END AS debits,
    credits + CASE id WHEN 1 THEN (SELECT coalesce(sum(fees.credits), 0) FROM fees) ELSE 0 END AS credits
FROM accounts;

-- Pays or refunds one order, and returns the name of the result. A refund has only its two numbers.
CREATE FUNCTION pay_order(new_number text, new_original text, new_customer bigint, new_merchant bigint, new_amount bigint) RETURNS text
LANGUAGE plpgsql AS $$
DECLARE
    fee bigint;
    forth int := (new_original IS NULL)::int;
    back int := 1 - forth;
BEGIN
    IF back = 1 THEN
        SELECT customer, merchant, amount INTO STRICT new_customer, new_merchant, new_amount FROM orders
            WHERE number = new_original AND original IS NULL AND NOT declined;
    END IF;
    INSERT INTO orders VALUES (new_number, new_original, new_customer, new_merchant, new_amount) ON CONFLICT DO NOTHING
        RETURNING first_fee + second_fee INTO fee;
    IF NOT FOUND THEN
        RETURN 'EXISTS';
    END IF;
    UPDATE accounts SET debits = debits + forth * new_amount, credits = credits + back * new_amount
        WHERE id = new_customer AND debits + forth * new_amount <= credits + credit_limit;
    IF NOT FOUND THEN
        UPDATE orders SET declined = true WHERE number = new_number;
        RETURN 'EXCEEDS_CREDITS';
    END IF;
    INSERT INTO fees VALUES (pg_backend_pid(), back * fee, forth * fee)
        ON CONFLICT (connection) DO UPDATE SET debits = fees.debits + excluded.debits, credits = fees.credits + excluded.credits;
    UPDATE accounts SET debits = debits + forth * fee + back * new_amount, credits = credits + forth * new_amount + back * fee
        WHERE id = new_merchant;
    IF NOT FOUND THEN
        RAISE 'an account does not exist';
    END IF;
    RETURN 'OK';
END $$;

-- The same for many in one transaction, which changes each account once. Returns the numbers that are new, and those of them
-- that were declined. After an error, the caller sends them one by one.
CREATE FUNCTION pay_orders(numbers text[], originals text[], customers bigint[], merchants bigint[], amounts bigint[],
    OUT fresh text[], OUT refused text[]) LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    made orders[];
    known boolean;
BEGIN
    WITH made_now AS (
        INSERT INTO orders SELECT sent.number, sent.original, coalesce(paid.customer, sent.customer),
            coalesce(paid.merchant, sent.merchant), coalesce(paid.amount, sent.amount)
        FROM unnest(numbers, originals, customers, merchants, amounts) AS sent (number, original, customer, merchant, amount)
            LEFT JOIN LATERAL (
                SELECT * FROM orders WHERE number = sent.original AND original IS NULL AND NOT declined LIMIT 1
            ) AS paid ON true
        ON CONFLICT DO NOTHING RETURNING orders AS whole, number
    )
    SELECT coalesce(array_agg(whole), '{}'), coalesce(array_agg(number), '{}') INTO made, fresh FROM made_now;

    SELECT coalesce(array_agg(number) FILTER (WHERE original IS NULL AND spent > available), '{}') INTO refused FROM (
        SELECT *, sum(amount) FILTER (WHERE original IS NULL) OVER (PARTITION BY customer ORDER BY amount, number) AS spent FROM (
            SELECT number, original, customer, amount, credits + credit_limit - debits AS available
            FROM unnest(made) JOIN accounts ON id = customer ORDER BY id FOR UPDATE OF accounts
        ) AS locked
    ) AS judged;
    UPDATE orders SET declined = true WHERE number = ANY (refused);

    WITH paid AS (
        SELECT customer, merchant, amount, first_fee + second_fee AS fee, (original IS NULL)::int AS forth,
            (original IS NOT NULL)::int AS back
        FROM unnest(made) WHERE number <> ALL (refused)
    ), earned AS (
        INSERT INTO fees SELECT pg_backend_pid(), coalesce(sum(back * fee), 0), coalesce(sum(forth * fee), 0) FROM paid
        ON CONFLICT (connection) DO UPDATE SET debits = fees.debits + excluded.debits, credits = fees.credits + excluded.credits
    ), changes AS (
        SELECT customer AS account, sum(forth * amount) AS debit, sum(back * amount) AS credit FROM paid GROUP BY customer
        UNION ALL SELECT merchant, sum(forth * fee + back * amount), sum(forth * amount + back * fee) FROM paid GROUP BY merchant
        ORDER BY account
    ), changed AS (
        UPDATE accounts SET debits = debits + debit, credits = credits + credit FROM changes WHERE id = account RETURNING id
    )
    SELECT (SELECT count(*) FROM changed) = (SELECT count(*) FROM changes) INTO known;
    IF NOT known THEN
        RAISE 'an account does not exist';
    END IF;
END $$;
