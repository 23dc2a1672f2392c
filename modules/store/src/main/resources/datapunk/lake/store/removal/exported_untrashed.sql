insert into untrashed_item select ?, id, mail_time(millis) from unnest(?::uuid[], ?::bigint[]) u(id, millis) on conflict do nothing
