-- Each day and its number of photos, in the format of photo_count.
select int4send(local_day) || int4send(count(*)::int) from shown group by local_day
