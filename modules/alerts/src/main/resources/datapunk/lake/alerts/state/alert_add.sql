insert into alert select * from jsonb_populate_record(null::alert, $1::jsonb)
on conflict do nothing
returning id
