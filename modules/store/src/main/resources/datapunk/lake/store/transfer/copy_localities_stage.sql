create temp table copied_locality (like locality) on commit drop
