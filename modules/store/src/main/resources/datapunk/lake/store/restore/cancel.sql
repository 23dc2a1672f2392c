-- Takes back the pending deletions of one account or of all, so that no later restore repeats them.
update removal_log set value = null, pending = false, at = greatest(clock_timestamp(), at + interval '1 microsecond')
where pending and account = coalesce(?::int, account)
