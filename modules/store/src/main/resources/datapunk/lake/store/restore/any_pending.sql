select from removal_log where pending limit 1
