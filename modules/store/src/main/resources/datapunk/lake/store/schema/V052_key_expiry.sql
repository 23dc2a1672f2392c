-- Null for a key that never expires.
alter table api_key add column expires timestamptz;
