"""Operations on courses: enrolment, lesson attendance, results and qualifications."""
