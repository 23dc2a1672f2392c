-- The next start repeats work that was lost, so this one need not wait for a standby.
set local synchronous_commit = local;
set local lake.fence = off
