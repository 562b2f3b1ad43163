INSERT INTO t_pay_way (way_code, way_name) VALUES ('SUANPAN_BALANCE', '余额支付');
INSERT INTO t_pay_interface_define (if_code, if_name, is_mch_mode, is_isv_mode, config_page_type, normal_mch_params, way_codes, state)
VALUES ('suanpan', 'Suanpan', 1, 0, 1, '[{"name":"note","desc":"备注","type":"text"}]', '[{"wayCode":"SUANPAN_BALANCE"}]', 1);
CREATE INDEX idx_suanpan_closed ON t_pay_order (if_code, state, channel_order_no);
CREATE INDEX idx_suanpan_in_doubt ON t_refund_order (if_code, state, channel_order_no);
