-- The subject of an alert about an account starts with its number.
with asked as (select ?::int || '/%' as pattern),
     mutes as (delete from alert_mute using asked where subject like pattern)
delete from alert using asked where subject like pattern
