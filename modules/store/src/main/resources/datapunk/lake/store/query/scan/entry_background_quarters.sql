-- How many items that Day leaves out start in each quarter of an hour: its first second, and the number.
select floor(extract(epoch from t) / 900)::bigint * 900, count(*) from background_items($1, '-infinity', 'infinity') group by 1
