-- Nothing reads this view.
drop view cell_day;
