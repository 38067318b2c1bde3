"""What timelines and merge graphs are both made of: shapes, colours and fonts, and how matplotlib paints them."""
