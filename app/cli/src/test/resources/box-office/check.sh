#!/bin/sh
# Fails if a seat was sold twice, or if none was sold.
sales=$(wc -l <sales)
seats=$(sort -u sales | wc -l)
echo "$sales sales of $seats seats"
[ "$sales" -gt 0 ] && [ "$sales" -eq "$seats" ]
