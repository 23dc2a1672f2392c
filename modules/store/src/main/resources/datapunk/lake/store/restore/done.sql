update removal_log
set pending = false,
    value = case when kind in ('item', 'hidden') and value is not null
                 then jsonb_strip_nulls(jsonb_build_object('originals', coalesce(value -> 0 -> 'originals', value -> 'originals')))
                 else value end
where account = ? and kind = ? and subject = any (?) and pending
