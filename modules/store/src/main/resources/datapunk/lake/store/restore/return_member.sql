update removal_log set value = null, pending = false, at = greatest(clock_timestamp(), at + interval '1 microsecond')
where account = ? and kind = 'member' and value is not null
