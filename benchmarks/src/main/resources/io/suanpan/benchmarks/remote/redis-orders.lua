-- Pays and refunds orders in Redis, each once, and answers each with the name of its result. An order has four arguments:
-- number, customer, merchant, amount. A refund has its own number, the number of the order, and two empty arguments.
-- The key of a number holds its state (paid, declined, refunded, refund), accounts, amount and both fees.
local FEE_ACCOUNT = 'a1'
local results, earned, returned = {}, 0, 0

local function can_pay(account, amount)
    return account[1] + amount <= account[2] + account[3]
end

local function pay(key, customer, merchant, amount)
    local payer = redis.call('HMGET', 'a' .. customer, 'd', 'c', 'l')
    if not payer[1] then
        return 'DEBIT_ACCOUNT_NOT_FOUND'
    elseif redis.call('EXISTS', 'a' .. merchant) == 0 then
        return 'CREDIT_ACCOUNT_NOT_FOUND'
    end
    local first, second = 1 + math.floor((amount * 6000 + 500000) / 1000000), 1 + math.floor((amount * 3000 + 500000) / 1000000)
    local state = can_pay(payer, amount) and 'paid' or 'declined'
    if not redis.call('SET', key, string.format('%s %s %s %s %d %d', state, customer, merchant, amount, first, second), 'NX') then
        return 'EXISTS'
    elseif state == 'declined' then
        return 'EXCEEDS_CREDITS'
    end
    redis.call('HINCRBY', 'a' .. customer, 'd', amount)
    redis.call('HINCRBY', 'a' .. merchant, 'c', amount)
    redis.call('HINCRBY', 'a' .. merchant, 'd', first + second)
    earned = earned + first + second
    return 'OK'
end

local function refund(key, original)
    if redis.call('EXISTS', key) == 1 then
        return 'EXISTS'
    end
    local legs, customer, merchant, amount, first, second =
        string.match(redis.call('GET', original) or '', '^paid ((%d+) (%d+) (%d+) (%d+) (%d+))$')
    if not legs then
        return 'ORIGINAL_NOT_REFUNDABLE'
    elseif not can_pay(redis.call('HMGET', 'a' .. merchant, 'd', 'c', 'l'), amount - first - second) then
        return 'EXCEEDS_CREDITS'
    end
    redis.call('MSET', original, 'refunded ' .. legs, key, 'refund ' .. legs)
    redis.call('HINCRBY', 'a' .. merchant, 'c', first + second)
    redis.call('HINCRBY', 'a' .. merchant, 'd', amount)
    redis.call('HINCRBY', 'a' .. customer, 'c', amount)
    returned = returned + first + second
    return 'OK'
end

for i = 1, #ARGV, 4 do
    if ARGV[i + 3] == '' then
        results[#results + 1] = refund('o' .. ARGV[i], 'o' .. ARGV[i + 1])
    else
        results[#results + 1] = pay('o' .. ARGV[i], ARGV[i + 1], ARGV[i + 2], ARGV[i + 3])
    end
end
-- The fee account changes once for all orders of a call.
if earned > 0 then
    redis.call('HINCRBY', FEE_ACCOUNT, 'c', earned)
end
if returned > 0 then
    redis.call('HINCRBY', FEE_ACCOUNT, 'd', returned)
end
return results
