-- Run this once, before the first instance starts in shadow mode. ruoyi can keep running.
ALTER TABLE pay_wallet ADD COLUMN suanpan_version BIGINT NOT NULL DEFAULT 0;
