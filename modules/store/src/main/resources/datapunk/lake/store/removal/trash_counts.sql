select kind, count(*) from unnest(?::text[]) kind join removal_hold on holder = 'trash:' || kind and shard_key = ? group by kind
