select p.local_day, count(*) from shown p group by 1 order by 1 desc
