update removal_log set pending = false, value = case when kind = 'item' and value is not null then '{}' else value end
where account = ? and kind = ? and subject = any (?) and pending
