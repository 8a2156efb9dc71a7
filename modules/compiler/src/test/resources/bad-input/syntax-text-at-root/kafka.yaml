kafka
