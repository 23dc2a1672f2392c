-- The ID of the album whose photos a link shows. Such a link has no days.
alter table share_link add column album text;
