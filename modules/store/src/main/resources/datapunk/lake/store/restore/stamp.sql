select count(*) || '/' || coalesce(sum(extract(epoch from at)), 0) from removal_log
