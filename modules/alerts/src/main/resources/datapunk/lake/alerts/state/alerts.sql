select to_jsonb(a) from alert a order by started, id
