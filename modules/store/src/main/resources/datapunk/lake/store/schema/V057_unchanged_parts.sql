-- The parts of the timeline that a commit is known to have left alone.
alter table change add column unchanged text[];
