set local lake.fence = off
