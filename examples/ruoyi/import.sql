-- Run this once, while all instances of ruoyi are stopped.
ALTER TABLE pay_wallet ADD COLUMN suanpan_version BIGINT NOT NULL DEFAULT 0;
CREATE TABLE pay_wallet_import (id BIGINT PRIMARY KEY, balance BIGINT, freeze_price BIGINT, imported INT);
INSERT INTO pay_wallet_import SELECT id, balance, freeze_price, 0 FROM pay_wallet WHERE balance <> 0 OR freeze_price <> 0;
