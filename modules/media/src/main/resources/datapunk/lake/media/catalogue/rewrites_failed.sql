-- The files with deleted data that could not be rewritten, and why.
select problem from upload_rewrite where state = 'waiting' and problem is not null order by due
